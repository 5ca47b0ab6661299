package org.hito.publication.network;

import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.hito.platform.network.GuardedHttp;
import org.hito.platform.network.PrivateAddressException;
import org.hito.publication.open.PublicCommunity;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fetches another community's public data over HTTP. The server is untrusted, so time and size are limited, redirects are
 * not followed, and the JSON must match the schema.
 */
@Component
class AskCommunity {

    private static final long MOST = 1_000_000;
    private static final int OK = 200;

    private final GuardedHttp http;
    private final CommunityShape shape;

    AskCommunity(GuardedHttp http, CommunityShape shape) {
        this.http = http;
        this.shape = shape;
    }

    ToldByCommunity at(String address) {
        byte[] body = fetched(URI.create(address));
        try {
            JsonNode data = JsonMapper.shared().readTree(body);
            if (!shape.faults(data).isEmpty()) {
                throw new Unreadable("shape");
            }
            return ToldByCommunity.of(JsonMapper.shared().treeToValue(data, PublicCommunity.class));
        } catch (JacksonException unreadable) {
            throw new Unreadable("shape");
        }
    }

    private byte[] fetched(URI uri) {
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("Accept", "application/json").build();
        try {
            HttpResponse<byte[]> response = http.send(request, info -> new LimitedBody(MOST));
            if (response.statusCode() != OK) {
                throw new Unreadable("status");
            }
            return response.body();
        } catch (PrivateAddressException blocked) {
            throw new Unreadable("private");
        } catch (UnknownHostException unknown) {
            throw new Unreadable("unknown");
        } catch (IOException failed) {
            throw failed.getCause() instanceof Unreadable known ? known : new Unreadable("silent");
        }
    }
}
