package org.hito.integration.webhook;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.integration.event.CloudEvents;
import org.hito.integration.event.Event;
import org.hito.integration.event.EventTypes;
import org.hito.platform.Ids;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.i18n.MessageFormatter;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes an event in the format of a webhook. */
@Component
class WebhookMessages {

    static final String TEST_TYPE = "hito.webhook.test";

    record Message(String id, String type, String body) {}

    private final CloudEvents cloudEvents;
    private final EventTypes types;
    private final PublicUrl url;
    private final MessageFormatter messageFormatter;
    private final JsonMapper json;
    private final Clock clock;
    private final Initiatives initiatives;

    WebhookMessages(
            CloudEvents cloudEvents,
            EventTypes types,
            PublicUrl url,
            MessageFormatter messageFormatter,
            JsonMapper json,
            Clock clock,
            Initiatives initiatives) {
        this.cloudEvents = cloudEvents;
        this.types = types;
        this.url = url;
        this.messageFormatter = messageFormatter;
        this.json = json;
        this.clock = clock;
        this.initiatives = initiatives;
    }

    Message of(Webhook webhook, Event event) {
        String body = switch (webhook.format()) {
            case CLOUDEVENTS -> cloudEvents.json(event);
            case TEAMS -> teamsMessage(event);
        };
        return new Message(event.id().toString(), event.type(), body);
    }

    /** An event that is not part of the feed. */
    Message test(Webhook webhook) {
        Map<String, String> ids = Map.of("webhook", webhook.id().toString());
        return of(webhook, new Event(0, UUID.randomUUID(), TEST_TYPE, clock.instant(), ids, webhook.page()));
    }

    /** An Adaptive Card with only a label, the initiative's name and a link. A channel's members may not be allowed to read more. */
    private String teamsMessage(Event event) {
        ObjectNode message = json.createObjectNode().put("type", "message");
        ObjectNode card = message.putArray("attachments")
                .addObject()
                .put("contentType", "application/vnd.microsoft.card.adaptive")
                .putObject("content")
                .put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json")
                .put("type", "AdaptiveCard")
                .put("version", "1.2");
        ArrayNode body = card.putArray("body");
        body.addObject()
                .put("type", "TextBlock")
                .put("text", types.label(event.type(), LocaleContextHolder.getLocale()))
                .put("weight", "Bolder")
                .put("wrap", true);
        // Unlike a TextBlock, a TextRun shows Markdown as it is, so a name cannot add a link.
        initiativeName(event)
                .ifPresent(name -> body.addObject()
                        .put("type", "RichTextBlock")
                        .putArray("inlines")
                        .addObject()
                        .put("type", "TextRun")
                        .put("text", name));
        if (url.isKnown()) {
            card.putArray("actions")
                    .addObject()
                    .put("type", "Action.OpenUrl")
                    .put("title", messageFormatter.format("webhooks.teams.open", Map.of()))
                    .put("url", url.of(event.path()));
        }
        return json.writeValueAsString(message);
    }

    private Optional<String> initiativeName(Event event) {
        return Optional.ofNullable(event.ids().get("initiative"))
                .flatMap(Ids::find)
                .map(id -> initiatives.names(List.of(id)).get(id));
    }
}
