import{uc as a}from"./chunk-VJZBCRWG.js";import"./chunk-T3U6CBFE.js";export{a as Page};
