import{a}from"./chunk-EH5AU5ZK.js";import"./chunk-XZWFM3DE.js";import"./chunk-V7LE6ZEI.js";import"./chunk-QR4VDYGK.js";export{a as NameForm};
