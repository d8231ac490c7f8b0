import{vc as a}from"./chunk-GE2T4DUO.js";import"./chunk-T3U6CBFE.js";export{a as Page};
