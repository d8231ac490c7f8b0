// Places an order and follows a book with Java's own HTTP client, with its default settings.
// Arguments: the server's address, a market, an order. Input: an API key's id and secret.

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.HexFormat;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

public class OwnApiClient {
    public static void main(String[] arguments) throws Exception {
        String url = arguments[0], market = arguments[1], order = arguments[2];
        Scanner input = new Scanner(System.in);
        String key = input.next(), secret = input.next(), now = "" + System.currentTimeMillis();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(), "HmacSHA256"));
        String signature = HexFormat.of().formatHex(mac.doFinal((now + "POST/v1/orders" + order).getBytes()));
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v1/orders"))
            .headers("Content-Type", "application/json", "X-API-Key", key, "X-Timestamp", now, "X-Signature", signature)
            .POST(HttpRequest.BodyPublishers.ofString(order))
            .build();
        System.out.println(client.send(request, HttpResponse.BodyHandlers.ofString()).body());

        CompletableFuture<String> first = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                if (!text.toString().contains("heartbeat")) first.complete(text.toString());
                socket.request(1);
                return null;
            }
        };
        URI stream = URI.create(url.replace("http", "ws") + "/v1/stream");
        WebSocket socket = client.newWebSocketBuilder().buildAsync(stream, listener).get();
        socket.sendText("{\"op\": \"subscribe\", ", false).get();
        socket.sendText("\"channel\": \"book\", \"market\": " + market + "}", true).get();
        System.out.println(first.get());
    }
}
