import{Gc as a}from"./chunk-UXIP7TY4.js";import"./chunk-QR4VDYGK.js";export{a as Page};
