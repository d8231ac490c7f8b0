import{a}from"./chunk-3RUWPYAU.js";import"./chunk-OGJF3K7Y.js";import"./chunk-UXIP7TY4.js";import"./chunk-QR4VDYGK.js";export{a as NameForm};
