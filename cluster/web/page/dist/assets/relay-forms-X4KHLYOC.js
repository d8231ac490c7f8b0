import{a as xt,d as Ct,e as At}from"./chunk-JBHCHQS4.js";import{c as Et}from"./chunk-AZHL63EL.js";import{b as tt,c as et}from"./chunk-P6BPEKVM.js";import{c as kt,e as St}from"./chunk-SGAAKTPS.js";import{a as Rt}from"./chunk-WLBGWGET.js";import"./chunk-APHMPWI7.js";import{a as G,e as Tt,f as P,i as _t,j as D,o as Wt,p as K,r as Nt,w as ot}from"./chunk-37ZAXZML.js";import{a as A,c as p}from"./chunk-VRD6FXUS.js";import{b as Pt}from"./chunk-W6SE7CYO.js";import{D as gt,H as h,Ka as c,U as vt,V as $t,a as l,b as u,c as m,d as wt,da as q,e as w,ea as V,ha as z,i,l as yt,n as T,o as bt,t as H,w as j,z as Z}from"./chunk-6YXEL2WO.js";var Gt=6e4,Kt=11*6e4,Jt=15*6e4,It=new Map,nt=new Map,st=new Set,k=()=>c.session?.address??"",S=()=>It.get(k()),Mt=()=>nt.get(k())??"",qt=()=>{nt.delete(k())},$=(e=k())=>_t(P[`payments ${e}`]),_=()=>$().some(({wait:e})=>e!=="booking"),U=e=>e.replace(/^./,s=>s.toUpperCase()).replace(/\.?$/,".");function x(e,s,t){let o=$(e).filter(({authorization:n})=>n!==s.authorization);t?nt.set(e,t):o.push(s),P[`payments ${e}`]=JSON.stringify(o),V()}var at=({tappedAt:e,signedAt:s})=>e!==void 0&&(!bt()||T()>e+Gt&&T()<s+Kt),Vt=e=>x(k(),{...e,tappedAt:T()});async function it(){let e=k();for(let t of $(e))t.wait!=="booking"&&zt(e,t,!1);let s=await j("/v1/wallet");It.set(e,s);for(let t of $(e))t.entry===void 0||t.entry>s.booked_entry||(c.session?.account||(await c.loadSession()).account)&&x(e,t,`${h(t.amount)} is in your cash.`);return V(),s}var rt=()=>document.querySelector("meta[name=vault]")?.content??c.status.vault.address;function Ft({primaryType:e,message:s},t,o){let[n,a=""]=t.split(".");if(!(e===(o?"TransferWithAuthorization":"ReceiveWithAuthorization")&&s.to.toLowerCase()===(o??rt()).toLowerCase()&&s.value===String(BigInt(n+a.padEnd(6,"0")))))throw new Error("The server has prepared another payment than yours. Nothing was signed.")}async function Qt(e,s,t){return e===D?(await(await Pt(import("./passkey-XVNHIO2R.js"))).unlock(s)).signData(t):(await Tt(e,s,c.status.vault.chain_id),e.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(t)]}))}async function J(e,s,t){let o=k();qt();let n=await St(()=>Z("/v1/relays/prepare",{amount:s,to:t}));Ft(n.typed_data,s,t);let a=await Qt(e,o,n.typed_data),{authorization:r}=n,d={authorization:r,signature:a,amount:s,to:t,signedAt:T(),wait:"waiting"};t&&(d.tappedAt=T()),x(o,d),zt(o,d,!0)}async function zt(e,s,t){if(!st.has(s.authorization)){st.add(s.authorization);for(let o=t;e===k()&&!await Xt(e,s,o);o=!1)await xt();st.delete(s.authorization)}}async function Xt(e,s,t){let o=$(e).find(({authorization:y})=>y===s.authorization)??s;if(!t&&at(o))return!1;let{authorization:n,signature:a,amount:r,to:d}=o,f=y=>(x(e,o,y),!0),v;try{v=await Z("/v1/relays",{authorization:n,signature:a})}catch(y){return t&&y instanceof H&&y.status==="rejected"?f(U(y.message)):T()>o.signedAt+Jt?f(`We can\u2019t tell whether ${h(r)} was sent. Check what your wallet holds before you try again.`):(x(e,{...o,wait:"unreachable"}),!1)}return v.state==="failed"?f(`${U(v.message)} Your money is still in your wallet.`):v.state!=="done"?(x(e,{...o,wait:v.state,tappedAt:void 0}),!1):(await it().catch(()=>{}),d?f(`${h(r)} was sent to ${q(d)}.`):(x(e,{...o,wait:"booking",entry:v.entry}),!0))}var Dt=3,lt=e=>!!P[`words saved ${e}`],W,Ut,Yt,E,F,Q,C=class extends z{constructor(){super(...arguments);m(this,W);this.owner="";this.words=[];this.asked=[];this.trouble="";m(this,E,()=>this.querySelector("dialog").close());m(this,F,()=>{let t=this.words.length/Dt;this.trouble="",this.asked=Array.from({length:Dt},(o,n)=>Math.floor((n+Math.random())*t))});m(this,Q,t=>{t.preventDefault();let o=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),n=this.asked.find((a,r)=>o[r]!==this.words[a]);if(n!==void 0)return void(this.trouble=`Word ${n+1} is not right. Look at the words again.`);P[`words saved ${this.owner}`]="yes",u(this,E).call(this),V()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return i`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">Your recovery words</h2>
          <button class="close" aria-label="Close" @click=${u(this,E)}>✕</button>
        </div>
        ${this.asked.length?w(this,W,Yt).call(this):w(this,W,Ut).call(this)}
      </div>
    </dialog>`}};W=new WeakSet,Ut=function(){let t=G(c.status.vault.chain_id);return i`<p>
        Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone.
        <b>Whoever has them can take it.</b> We never ask for all of them.
      </p>
      <ol class="words" translate="no">
        ${this.words.map(o=>i`<li>${o}</li>`)}
      </ol>
      <small
        >Also keep this: your cash is on ${t}, in the vault ${rt()}. Never send USDC there: it would be
        lost.</small
      >
      <button class="main" @click=${lt(this.owner)?u(this,E):u(this,F)}>
        I have written them down
      </button>`},Yt=function(){return i`<form @submit=${u(this,Q)} @input=${()=>this.trouble=""}>
      <p>Enter these words from your copy.</p>
      ${this.asked.map(t=>i`<label for="word-${t}"><b>Word ${t+1}</b></label>
            <input
              type="text"
              id="word-${t}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">Confirm</button>
      <button type="button" @click=${()=>this.asked=[]}>Show the words again</button>
      <p class="note" role="alert">${this.trouble}</p>
    </form>`},E=new WeakMap,F=new WeakMap,Q=new WeakMap,l([p()],C.prototype,"asked",2),l([p()],C.prototype,"trouble",2),C=l([A("words-dialog")],C);async function Lt(e){let{words:s}=await Et(e);document.body.append(Object.assign(new C,{owner:e,words:s}))}var dt=3e3,Bt=100,Zt="0xa9059cbb",Y=()=>c.session.address,ct=()=>G(c.status.vault.chain_id),ut=()=>`Confirm ${K()===D?"with your passkey":"in your wallet"}`,mt=()=>h(Math.floor(Number(S()?.usdc??0)*100+1e-6)/100);function Ot(){let e=S();return e&&!e.relay?"The exchange cannot pay for gas at the moment. Your money is safe in your wallet.":e?.relay?.obstacle?U(e.relay.obstacle):""}var I=class extends z{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,o){this.works=t,this.trouble="",await o().catch(n=>this.trouble=n instanceof H?U(ot(n)):ot(n)),this.works="",_()&&this.closest(".money")?.scrollIntoView()}button(t,o,n){let a=this.works||(_()?"A payment is on its way":S()?o:"Reading your wallet\u2026");return i`<button class="main" ?disabled=${!!(a||Ot())} @click=${n}>${a||t}</button>
      <p role="alert">${this.trouble||(_()?"":Ot())}</p>`}};l([p()],I.prototype,"works",2),l([p()],I.prototype,"trouble",2);var g,pt,Ht,B,X,jt,N=class extends I{constructor(){super(...arguments);m(this,g);this.isCopied=!1;m(this,B,()=>this.attempt(ut(),()=>Lt(Y())));m(this,X,async()=>{getSelection()?.selectAllChildren(this.querySelector("code")),this.isCopied=await navigator.clipboard.writeText(tt(Y())).then(()=>!0,()=>!1)})}connectedCallback(){super.connectedCallback(),w(this,g,pt).call(this)}render(){if(!c.status.vault.relays)return i`<p>This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.</p>`;if(!lt(Y()))return i`<h2>First, save your recovery words</h2>
        <p>Nobody can reset a passkey. If you lose it, only these twelve words get your money back.</p>
        <button class="main" ?disabled=${!!this.works} @click=${u(this,B)}>
          ${this.works||"Show my recovery words"}
        </button>
        <p role="alert">${this.trouble}</p>`;let{usdc:t="0",relay:o}=S()??{},n=Number(o?.minimum??0),a=Number(t)?Number(t)<n?"Less than the minimum":"":"Waiting for USDC to arrive",r=Wt().find(Nt),d=kt(this.access??""),f=o&&!o.obstacle&&this.access!==void 0&&!d;return i`${f?w(this,g,Ht).call(this):""}
      <p>
        Your wallet holds <b>${S()?mt():"\u2026"}</b>. ${n?`The minimum is ${h(n)}.`:""}
      </p>
      ${this.button(`Deposit ${mt()}`,d?"You can\u2019t deposit":a,()=>this.attempt(ut(),()=>J(D,t)))}
      <small>
        <button class="plain link" @click=${u(this,B)}>Show my recovery words</button>
        ${r?i` · <button class="plain link" @click=${()=>w(this,g,jt).call(this,r)}>Get ${Bt} test USDC</button>`:""}
      </small>`}};g=new WeakSet,pt=async function(){this.access=(await j("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>w(this,g,pt).call(this),dt)},Ht=function(){let t=tt(Y());return i`<p>Send <b>USDC on ${ct()}</b> to your address. Nothing else counts here, and you need no ETH.</p>
      ${Rt(t,"QR code of your address")}
      <p class="address">
        <code translate="no">${t}</code>
        <button @click=${u(this,X)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </p>`},B=new WeakMap,X=new WeakMap,jt=function(t){let o=[Y().slice(2),(Bt*1e6).toString(16)].map(a=>a.padStart(64,"0")),n={to:c.status.vault.usdc,data:Zt+o.join("")};return this.attempt("Getting test USDC\u2026",async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[n]})})},l([p()],N.prototype,"isCopied",2),l([p()],N.prototype,"access",2),N=l([A("passkey-deposit")],N);var R=class extends I{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:o}=S()??{},[n,a]=[this.to.trim(),this.amount??(Number(t)?gt(t):"")],[r,d,f]=[$t(a)??0,Number(t),Number(o?.minimum??0)],v=[[!d,"Your wallet is empty"],[!n,"Enter an address"],[!et(n),"This is no valid address"],[!r,"Enter an amount"],[r>d,"Your wallet holds less"],[r<f&&r<d,"Less than the minimum"],[!K(),"Open the wallet first"]],y=b=>{b.preventDefault(),this.attempt(ut(),async()=>{await J(K(),vt(r),n),[this.to,this.amount]=["",void 0]})},ft=({target:b})=>b.value;return i`<form @submit=${y}>
      <p>Your wallet holds <b>${S()?mt():"\u2026"}</b>. To send your cash, withdraw it first.</p>
      <label for="recipient"><b>Address on ${ct()}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${b=>this.to=ft(b)}
      />
      ${et(n)?i`<small>Check all of it: <code translate="no">${n}</code></small>`:""}
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${a}
        ?disabled=${!!this.works}
        @input=${b=>this.amount=ft(b)}
      />
      <small>
        The address must accept USDC on ${ct()}. This cannot be undone.
        ${f?`The minimum is ${h(f)}, or all that your wallet holds.`:""}
      </small>
      ${this.button(`Send ${h(r)} to ${q(n)}`,v.find(([b])=>b)?.[1])}
    </form>`}};l([p()],R.prototype,"to",2),l([p()],R.prototype,"amount",2),R=l([A("wallet-transfer")],R);function te(e){let{amount:s,to:t,wait:o}=e,n=["Signed","The exchange sends it","The network confirms"],a={waiting:"This takes a few seconds. Keep this page open.",sent:"This takes a few seconds.",unreachable:"The exchange cannot send it at the moment. This page keeps trying. It is sent once at most.",booking:"It arrives by itself. You can close this page."}[o];return i`<div class="payment">
    <h2>${t?`Sending ${h(s)} to ${q(t)}`:`Depositing ${h(s)}`}</h2>
    ${Ct(t?n:[...n,At()],{waiting:1,unreachable:1,sent:2,booking:3}[o])}
    ${at(e)?i`<p>
              The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed.
            </p>
            <button @click=${()=>Vt(e)}>Send again</button>`:i`<small>${a}</small>`}
  </div>`}var M,O,ht,L=class extends z{constructor(){super(...arguments);m(this,O);m(this,M);this.isOld=!1}connectedCallback(){super.connectedCallback(),w(this,O,ht).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(u(this,M))}render(){return i`${$().map(te)}
      <p role="status"><b>${Mt()}</b></p>
      ${this.isOld?i`<small>Your wallet cannot be read at the moment.</small>`:yt}`}};M=new WeakMap,O=new WeakSet,ht=async function(){let t=_()||!document.hidden&&($().length||document.querySelector("passkey-deposit, wallet-transfer"));this.isOld=!!t&&await it().then(()=>!1,()=>!0),clearTimeout(u(this,M)),this.isConnected&&wt(this,M,setTimeout(()=>w(this,O,ht).call(this),t?dt:dt/10))},l([p()],L.prototype,"isOld",2),L=l([A("relay-progress")],L);export{N as PasskeyDeposit,L as RelayProgress,R as WalletTransfer,qt as forgetNews,_ as isPaying,J as pay};
