/** A lesson with a guess and a slider. Tests of `kaen-log check` depend on its line numbers. */
export const SLIDER_LESSON = `<klog-playground setup="producer till" controls="send undo">
  <p slot="step" data-run="send tea"><b>Order</b>
    <span slot="question">Which offset?</span> <span slot="choice">One</span>
    <span slot="choice" data-expect="expect log-end=1">Zero</span></p>
  <p slot="slider" data-values="1..3 8" data-value="2" data-unit="cups"
    data-key-event="append" data-expect="expect log-end=%n%"
    data-script="wait 1s" data-run="send tea%i%
    fetch 0"><b>Tea</b> The log has
    <span slot="note" data-values="1" data-expect="expect log=tea1">one record.</span>
    <span slot="note" data-values="2..8"><var>n</var> records.</span></p>
</klog-playground>
`;
