import{a}from"./chunk-A5Y4MPYE.js";import"./chunk-NUP6ZRTA.js";import"./chunk-6B5VW6FX.js";export{a as qrCode};
