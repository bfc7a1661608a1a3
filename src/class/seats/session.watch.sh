#!/bin/sh
# Runs in a desk for `class watch`. It copies the screen, and attaches no client, so tmux never fits the screen to the watcher,
# and never waits for the watcher.
# Usage: WATCHER (show TEXT_OFF TEXT_ASKED TEXT_ALLOWED | ask | stop | type FILE_TO_TOUCH HEX... | leave)

session() { tmux -u -L quorate "$@"; }

watcher=$1 action=$2
shift 2
is_mine="#{&&:#{T:@is_watched},#{==:#{@watcher},$watcher}}"

case $action in
  show)
    read -r state height scrolled <<STATE
$(session display-message -p -t desk "#{?@is_watched,#{?$is_mine,mine,#{?#{T:@is_watched},taken,free}},absent} #{pane_height} #{scroll_position}")
STATE
    case $state in
      mine | free) ;;
      *) echo "${state:-absent}" && exit ;;
    esac
    # Not an option: tmux draws the whole screen again when an option changes.
    session set-environment -gh WATCHED_UNTIL $(($(date +%s) + 15))
    [ "$state" = mine ] || session set -g @typing off \; set -g @watcher "$watcher" \; \
      set -g @text_off "$1" \; set -g @text_asked "$2" \; set -g @text_allowed "$3"
    session display-message -p -t desk \
      'shown #{pane_width} #{pane_height} #{cursor_x} #{cursor_y} #{?pane_in_mode,0,#{cursor_flag}} #{keypad_cursor_flag} #{session_attached} #{@typing}' \; \
      capture-pane -p -e -N -t desk -S $((-${scrolled:-0})) -E $((height - 1 - ${scrolled:-0}))
    ;;
  ask) session if -F -t desk "$is_mine" 'set -g @typing asked' ;;
  stop) session if -F -t desk "$is_mine" 'set -g @typing off' ;;
  type)
    # Quorate charges the learner for no help that follows a key of the watcher.
    file=$1
    shift
    session if -F -t desk "#{&&:$is_mine,#{==:#{@typing},allowed}}" "run-shell -b 'touch -- $file 2>/dev/null || true' ; send-keys -t desk -H $*"
    ;;
  leave) session if -F -t desk "$is_mine" 'set-environment -gh WATCHED_UNTIL 0; set -g @typing off' ;;
esac
