package org.hito.integration.webhook.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.hito.command.Commands;
import org.hito.command.FormVersions;
import org.hito.command.Target;
import org.hito.integration.event.EventTypes;
import org.hito.integration.webhook.CreateWebhook;
import org.hito.integration.webhook.CreateWebhook.WebhookRequest;
import org.hito.integration.webhook.EditWebhook;
import org.hito.integration.webhook.EditWebhook.WebhookChange;
import org.hito.integration.webhook.ReplaceWebhookSecret;
import org.hito.integration.webhook.Webhook;
import org.hito.integration.webhook.WebhookDelivery.DeliveryState;
import org.hito.integration.webhook.WebhookFormat;
import org.hito.integration.webhook.WebhookSecret;
import org.hito.integration.webhook.Webhooks;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages of webhooks. A new secret is shown without a redirect, so that it is never stored in the session. */
@Controller
@RequestMapping("/webhooks")
class WebhookPages {

    private final Webhooks webhooks;
    private final EventTypes eventTypes;
    private final Commands commands;
    private final FormVersions versions;

    WebhookPages(Webhooks webhooks, EventTypes eventTypes, Commands commands, FormVersions versions) {
        this.webhooks = webhooks;
        this.eventTypes = eventTypes;
        this.commands = commands;
        this.versions = versions;
    }

    @GetMapping
    String list(Model model) {
        model.addAttribute("webhooks", webhooks.all());
        return "integration/webhook/list";
    }

    @GetMapping("/{id}")
    String show(
            @PathVariable String id,
            @RequestParam @Nullable DeliveryState state,
            @RequestParam @Nullable String after,
            Model model) {
        Webhook webhook = webhooks.get(id);
        model.addAttribute("webhook", webhooks.view(webhook));
        model.addAttribute("log", webhooks.log(webhook, state, after, PageLimit.DEFAULT));
        model.addAttribute("state", state);
        model.addAttribute("states", DeliveryState.values());
        return "integration/webhook/show";
    }

    @GetMapping("/new")
    String blankForm(Model model) {
        webhooks.permission().require();
        return form(new WebhookRequest(null, null, null, WebhookFormat.CLOUDEVENTS.name()), model);
    }

    @PostMapping("/new")
    String create(WebhookRequest input, Model model, HttpServletResponse response) {
        try {
            return showSecret(commands.run(CreateWebhook.class, Target.NONE, input), model);
        } catch (InvalidData invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("errors", invalid.errors());
            return form(input, model);
        }
    }

    @GetMapping("/{id}/edit")
    String editForm(@PathVariable String id, Model model) {
        Webhook webhook = webhooks.get(id);
        return form(webhook, new WebhookChange(null, EditWebhook.selectedTypes(webhook), webhook.name()), model);
    }

    @PostMapping("/{id}/edit")
    String edit(
            @PathVariable String id,
            WebhookChange sent,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        // A browser sends nothing if no type is selected, which means all types here.
        WebhookChange input =
                new WebhookChange(sent.url(), Objects.requireNonNullElse(sent.types(), List.of()), sent.name());
        try {
            Webhook webhook = commands.run(EditWebhook.class, Target.of(request), input);
            redirect.addFlashAttribute("notice", "webhooks.edited");
            return "redirect:" + webhooks.page(webhook);
        } catch (InvalidData invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("errors", invalid.errors());
            return form(webhooks.get(id), input, model);
        }
    }

    @PostMapping("/{id}/secret")
    String replaceSecret(HttpServletRequest request, Model model) {
        return showSecret(commands.run(ReplaceWebhookSecret.class, Target.of(request)), model);
    }

    /** The browser requests this path when the user changes the language while the secret is shown. */
    @GetMapping("/{id}/secret")
    String afterSecret(@PathVariable String id) {
        return "redirect:" + webhooks.page(webhooks.get(id));
    }

    private String form(WebhookRequest input, Model model) {
        model.addAttribute("input", input);
        model.addAttribute("formats", WebhookFormat.values());
        model.addAttribute("eventTypes", eventTypes.names());
        return "integration/webhook/form";
    }

    private String form(Webhook webhook, WebhookChange input, Model model) {
        model.addAttribute("input", input);
        model.addAttribute("edited", webhooks.view(webhook));
        model.addAttribute("version", versions.kept(versions.ofFields(EditWebhook.shownFields(webhook))));
        // Patterns that were set through the API are offered too, so that saving the form keeps them.
        Set<String> options = new TreeSet<>(eventTypes.names());
        options.addAll(EditWebhook.selectedTypes(webhook));
        model.addAttribute("eventTypes", options);
        return "integration/webhook/form";
    }

    private String showSecret(WebhookSecret secret, Model model) {
        model.addAttribute("secret", secret.secret());
        return show(secret.id().toString(), null, null, model);
    }
}
