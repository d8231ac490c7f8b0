import{a as N}from"./chunk-XZWFM3DE.js";import{C as m,G as w,P as c,a as $,d as g,fa as k,ib as x,ja as O,jb as M,z as v}from"./chunk-V7LE6ZEI.js";import{a as u,b,c as y,g as d,h as r}from"./chunk-QR4VDYGK.js";var l,S,s=class extends N{constructor(){super(...arguments);y(this,l)}firstUpdated(){this.querySelector("dialog").showModal()}render(){let[{market:o,order:t},e]=[this,b(this,l,S)],i=()=>this.querySelector("dialog").close(),n=async()=>{typeof e!="string"&&(await v(`/v1/orders/${t.order_id}`,{price:e.price,shares:e.shares}),i())},a=k(o,t.outcome),[q,p]=typeof e=="string"?[0,0]:[Number(e.shares),Number(e.price)],B=t.side==="buy"?r(d`Buy ${a} for up to ${w(q*(p+x(o,p)))}`):r(d`Sell ${a} at ${c(p)}`);return $`<dialog class="panel" aria-labelledby="order-change" @close=${()=>this.remove()}>
      <form class="stack" @submit=${this.act(n)} @input=${()=>this.requestUpdate()}>
        <h2 id="order-change">${r("Change the order")}</h2>
        <p>${O(o)}</p>
        <label for="new-price"><b>${r("Limit price")}</b></label>
        <input type="text" id="new-price" inputmode="decimal" autocomplete="off" value=${c(t.price)} />
        <label for="new-shares"><b>${r("Shares, with those that have filled")}</b></label>
        <input type="text" id="new-shares" inputmode="decimal" autocomplete="off" value=${m(t.shares)} />
        <small>${r("If somebody offers the new price, the order fills at once.")}</small>
        ${this.alert()}
        <button class="main" ?disabled=${this.isBusy||typeof e=="string"}>
          ${typeof e=="string"?e:B}
        </button>
        <button type="button" @click=${i}>${r("Back")}</button>
      </form>
    </dialog>`}};l=new WeakSet,S=function(){let{market:o,order:t}=this,[e,i]=this.hasUpdated?[this.field("new-shares").value,this.field("new-price").value]:[m(t.shares),c(t.price)],{side:n,outcome:a}=t;return M({market:o,side:n,outcome:a,kind:"limit",unit:"shares",amount:e,price:i,held:0,offers:[]})},s=u([g("order-change")],s);var P=(h,f)=>document.body.append(Object.assign(new s,{order:h,market:f}));export{s as OrderChange,P as offerChange};
