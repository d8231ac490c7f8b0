import{a}from"./chunk-UXQA6KSL.js";import"./chunk-RETY2GSR.js";import"./chunk-7TXQGNMD.js";export{a as qrCode};
