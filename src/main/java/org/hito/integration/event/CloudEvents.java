package org.hito.integration.event;

import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import org.hito.platform.community.PublicUrl;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/** Writes events in the JSON format of CloudEvents 1.0, for pollers and webhooks alike. */
@Component
public class CloudEvents {

    /** Created on first use, because it loads a JSON library that the start does not need. */
    private final SingletonSupplier<JsonFormat> format = SingletonSupplier.of(() -> new JsonFormat());

    private final PublicUrl url;
    private final JsonMapper json;

    CloudEvents(PublicUrl url, JsonMapper json) {
        this.url = url;
        this.json = json;
    }

    public String json(Event event) {
        Map<String, String> data = new TreeMap<>(event.ids());
        data.put("url", link(event.path()));
        data.put("apiUrl", link("/api" + event.path()));
        byte[] bytes = format.obtain()
                .serialize(CloudEventBuilder.v1()
                        .withId(event.id().toString())
                        .withSource(URI.create(link("/")))
                        .withType(event.type())
                        .withSubject(event.path())
                        .withTime(event.at().atOffset(ZoneOffset.UTC))
                        .withData(MediaType.APPLICATION_JSON_VALUE, json.writeValueAsBytes(data))
                        .build());
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Only the path while the address is unknown, so that a poller and a webhook get the same event. */
    private String link(String path) {
        return url.isKnown() ? url.of(path) : path;
    }
}
