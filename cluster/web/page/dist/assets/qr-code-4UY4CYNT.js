import{a}from"./chunk-Y5R22FTK.js";import"./chunk-HGVYHV7Q.js";import"./chunk-QR4VDYGK.js";export{a as qrCode};
