import "kaen-log/element";
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";

function Lesson() {
  const [isSolved, setSolved] = useState(false);
  return (
    <>
      <h1>What if the ack is lost?</h1>
      <p>Get the same record into the log twice.</p>
      <klog-playground
        script="send tea --drop ack"
        goal={"fetch 0\nexpect values=tea,tea"}
        onklog-result={({ detail }) => setSolved(detail.state === "solved")}
      />
      {isSolved && <p>That is why producers are idempotent.</p>}
      <klog-demo demo="produce" truncate-tail={false} />
      <klog-demo demo="dedup" resend={false} />
    </>
  );
}

createRoot(document.getElementById("root")!).render(<StrictMode><Lesson /></StrictMode>);
