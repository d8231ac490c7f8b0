import{a}from"./chunk-FA6YEIYM.js";import"./chunk-SWLZOS3K.js";import"./chunk-6B5VW6FX.js";export{a as qrCode};
