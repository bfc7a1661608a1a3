#!/bin/sh
# Keeps the learner's screen in tmux, so that it outlives a lost connection. ssh and the browser share one session.
# Usage: session.sh ssh | browser [OPTIONS OF QUORATE] | exam | end-exam PID_TO_SPARE | expire

script=/opt/quorate/current/src/class/seats/session.sh
settings=${script%.sh}.tmux.conf
journal=/root/.local/share/quorate/journal.jsonl
session() { tmux -u -L quorate -f "$settings" "$@"; }
is_shown() { [ -n "$(session list-clients 2>/dev/null)" ]; }
is_exam_running() { grep -Eos '"event":"exam-(begun|stopped)"' "$journal" | tail -n 1 | grep -q begun; }

way=$1
shift
case $way in
  browser)
    session -T RGB,clipboard,hyperlinks new-session -A -D -s desk -e COLORTERM=truecolor -e QUORATE_MOUSE=1 \
      "quorate $*; cat /etc/motd; exec bash -l"
    ;;
  ssh)
    if is_shown; then
      cat /etc/quorate-session-open
      # With this exit code, the login goes on with a plain shell.
      read -r answer && [ -z "$answer" ] || exit 1
    fi
    session new-session -A -D -s desk 'cat /etc/motd; exec bash -l'
    ;;
  exam)
    # The learner chooses the text of the command, so the text is only searched for known options, and never run.
    if [ ! -t 0 ]; then cat /etc/quorate-exam-only >&2 && exit 1; fi
    export LANG="${LANG:-C.UTF-8}"
    settings=${script%.sh}.exam.tmux.conf language='' reader='' features=''
    case ${SSH_ORIGINAL_COMMAND:-} in *'--lang en'*) language='--lang en' ;; *'--lang zh-CN'*) language='--lang zh-CN' ;; esac
    case ${SSH_ORIGINAL_COMMAND:-} in *--screen-reader*) reader=--screen-reader ;; esac
    systemctl is-enabled --quiet quorate-exam || cat /etc/quorate-exam-wait
    until systemctl is-enabled --quiet quorate-exam; do sleep 1; done
    case ${SSH_ORIGINAL_COMMAND:-} in
      *"$script browser"*) export COLORTERM=truecolor QUORATE_MOUSE=1 && features=RGB,clipboard,hyperlinks ;;
      *)
        if is_shown && is_exam_running; then
          cat /etc/quorate-session-open
          read -r answer || exit 1
          # shellcheck disable=SC2086
          case $answer in [123]) exec quorate $language class sit "controller$answer" ;; esac
        elif [ -z "$language" ] && ! session has-session 2>/dev/null; then
          cat /etc/quorate-exam-language
          read -r answer || exit 1
          case $answer in [zZ]*) language='--lang zh-CN' ;; esac
        fi
        ;;
    esac
    session ${features:+-T "$features"} new-session -A -D -s desk "exec quorate $language class sit $reader"
    ;;
  end-exam)
    # The screen is replaced first, because the end of its program would also end the login.
    programs=$(pgrep -f '[d]ist/bin.js' | grep -vx "$1")
    session respawn-pane -k -t desk 2>/dev/null
    # shellcheck disable=SC2086
    kill -KILL $programs 2>/dev/null || true
    ;;
  expire)
    # A terminal UI that nobody sees would go on asking the controllers.
    minutes=0
    while [ $minutes -lt 60 ] && sleep 60; do
      if is_shown; then minutes=0; else minutes=$((minutes + 1)); fi
    done
    session kill-server
    ;;
esac
