package org.hito.publication.network;

import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.hito.platform.outbound.GuardedHttp;
import org.hito.platform.outbound.PrivateAddressException;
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
class CommunityClient {

    private static final long MOST = 1_000_000;
    private static final int OK = 200;

    private final GuardedHttp http;
    private final CommunitySchemaValidator schemaValidator;

    CommunityClient(GuardedHttp http, CommunitySchemaValidator schemaValidator) {
        this.http = http;
        this.schemaValidator = schemaValidator;
    }

    CommunitySnapshot fetch(String address) {
        byte[] body = download(URI.create(address));
        try {
            JsonNode data = JsonMapper.shared().readTree(body);
            if (!schemaValidator.violations(data).isEmpty()) {
                throw new CommunityUnreadable("shape");
            }
            return CommunitySnapshot.of(JsonMapper.shared().treeToValue(data, PublicCommunity.class));
        } catch (JacksonException unreadable) {
            throw new CommunityUnreadable("shape");
        }
    }

    private byte[] download(URI uri) {
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("Accept", "application/json").build();
        try {
            HttpResponse<byte[]> response = http.send(request, info -> new LimitedBodySubscriber(MOST));
            if (response.statusCode() != OK) {
                throw new CommunityUnreadable("status");
            }
            return response.body();
        } catch (PrivateAddressException blocked) {
            throw new CommunityUnreadable("private");
        } catch (UnknownHostException unknown) {
            throw new CommunityUnreadable("unknown");
        } catch (IOException failed) {
            throw failed.getCause() instanceof CommunityUnreadable known ? known : new CommunityUnreadable("silent");
        }
    }
}
