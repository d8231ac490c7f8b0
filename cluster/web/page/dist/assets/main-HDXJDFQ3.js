import{Gc as a}from"./chunk-6WH3VNN7.js";import"./chunk-QR4VDYGK.js";export{a as Page};
