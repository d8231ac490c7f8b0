import{a}from"./chunk-F3JJXRSR.js";import"./chunk-AXAU6REO.js";import"./chunk-VUF6RYCN.js";export{a as qrCode};
