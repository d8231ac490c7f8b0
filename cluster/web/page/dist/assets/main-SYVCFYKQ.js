import{Gc as a}from"./chunk-HGVYHV7Q.js";import"./chunk-QR4VDYGK.js";export{a as Page};
