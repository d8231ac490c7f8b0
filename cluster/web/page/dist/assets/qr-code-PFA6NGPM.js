import{a}from"./chunk-ZBROO2HV.js";import"./chunk-V7LE6ZEI.js";import"./chunk-QR4VDYGK.js";export{a as qrCode};
