import{a}from"./chunk-MGQKHJ5Y.js";import"./chunk-UXIP7TY4.js";import"./chunk-QR4VDYGK.js";export{a as qrCode};
