#!/bin/sh
# Runs an Erlang expression in the broker of this controller. erl_call needs milliseconds where rabbitmqctl needs more than a
# second, and also works while the broker is waiting, paused or stopped. It uses the port directly, so a broker answers even
# if it has a wrong name or epmd has forgotten it. No command line has the cookie or a password: every user could read it.
# Usage: evaluate.sh 'timeout SECONDS' EXPRESSION [OUTPUT-OF-transport-urls.pl]

limit=$1 expression=$2 urls=$3

# erl_call reads the cookie from here.
export HOME=/var/lib/rabbitmq

call() {
  $limit erl_call -address "$1:25672" -timeout 2 -fetch_stdout -no_result_term -e <<END
Urls = [$urls],
$expression
END
}

if ! command -v erl_call >/dev/null; then
  $limit rabbitmqctl --quiet eval "Urls = [], $expression" | head -n 1
  exit
fi

call 127.0.0.1
code=$?
[ $code = 1 ] || exit $code

address=$(ss -Hltn 'sport = :25672' | { read -r _ _ _ socket _ && echo "${socket%:*}"; })
case $address in
  '') echo 'nothing listens on port 25672' && exit 1 ;;
  0.0.0.0 | '*' | '[::]' | 127.*) exit 1 ;;
esac
call "$address"
