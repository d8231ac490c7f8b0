import{a}from"./chunk-BGCB54WN.js";import"./chunk-WFPPBGHF.js";import"./chunk-HA3DFV7W.js";export{a as qrCode};
