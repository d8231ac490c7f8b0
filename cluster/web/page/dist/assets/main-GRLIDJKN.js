import{Wb as a}from"./chunk-YF72VYU4.js";import"./chunk-7TXQGNMD.js";export{a as Page};
