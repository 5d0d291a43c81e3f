import "kaen-log/element";
import "./klog.css";

export { default } from "vitepress/theme";
