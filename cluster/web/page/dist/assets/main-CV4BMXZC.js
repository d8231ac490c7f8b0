import{vc as a}from"./chunk-ETPKJ6YW.js";import"./chunk-T3U6CBFE.js";export{a as Page};
