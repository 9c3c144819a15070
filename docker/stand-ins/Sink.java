import com.sun.net.httpserver.HttpServer;
import org.subethamail.smtp.server.SMTPServer;

/// Receives mail on port 1025 and webhooks on port 8080, prints each message, and lists all messages on port 8025.
void main() throws IOException {
    var seen = new CopyOnWriteArrayList<String>();
    SMTPServer.port(1025)
            .messageHandler((_, _, _, mail) -> keep(seen, mail))
            .build()
            .start();
    for (int port : new int[] {8025, 8080}) {
        HttpServer web = HttpServer.create(new InetSocketAddress(port), 0);
        web.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                if (body.length > 0) {
                    keep(seen, body);
                }
                byte[] answer = String.join("\n\n", seen).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        web.start();
    }
}

void keep(List<String> seen, byte[] message) {
    String text = new String(message, StandardCharsets.UTF_8);
    seen.add(text);
    IO.println(text);
}
