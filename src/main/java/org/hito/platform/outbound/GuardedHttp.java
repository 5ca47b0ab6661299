package org.hito.platform.outbound;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** An HTTP client for untrusted servers. It checks the address before each request, follows no redirects and has a deadline. */
@Component
public class GuardedHttp {

    /** For a request without a timeout. Either covers the whole exchange, so answering slowly cannot extend it. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final AddressGuard guard;
    private final Supplier<HttpClient> client = SingletonSupplier.of(() -> HttpClient.newBuilder()
            // Some servers reject a POST that offers an upgrade to HTTP/2.
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(DEADLINE)
            .build());

    public GuardedHttp(AddressGuard guard) {
        this.guard = guard;
    }

    /**
     * @throws PrivateAddressException if the address is not allowed
     * @throws HttpTimeoutException if the deadline passes
     * @throws IOException for any other failure. An unchecked exception of the body handler is its cause.
     */
    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) throws IOException {
        // The client then gets the checked addresses from the JVM's DNS cache.
        guard.check(request.uri().getHost());
        Duration deadline = request.timeout().orElse(DEADLINE);
        CompletableFuture<HttpResponse<T>> response = client.get().sendAsync(request, body);
        try {
            return response.get(deadline.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (TimeoutException late) {
            response.cancel(true);
            throw new HttpTimeoutException("No response within " + deadline);
        } catch (InterruptedException stopped) {
            response.cancel(true);
            Thread.currentThread().interrupt();
            throw new IOException(stopped);
        }
    }
}
