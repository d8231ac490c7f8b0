import{Hc as a}from"./chunk-V7LE6ZEI.js";import"./chunk-QR4VDYGK.js";export{a as Page};
