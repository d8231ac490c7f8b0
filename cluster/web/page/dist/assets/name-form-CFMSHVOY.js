import{a}from"./chunk-ERJE4IGU.js";import"./chunk-2A3QSYMM.js";import"./chunk-6WH3VNN7.js";import"./chunk-QR4VDYGK.js";export{a as NameForm};
