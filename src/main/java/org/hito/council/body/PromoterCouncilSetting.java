package org.hito.council.body;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.community.CommunitySetting;
import org.hito.identity.community.CommunitySettings;
import org.hito.identity.community.SettingChanged;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting that selects the council that decides on new initiatives and on releases of the process models. Existing
 * initiatives stay with their councils.
 */
@Component
@Order(39)
class PromoterCouncilSetting implements CommunitySetting {

    static final String NAME = "PROMOTER_COUNCIL";

    private final Bodies bodies;
    private final CommunitySettings settings;
    private final PendingMatters pending;
    private final CouncilChangeNotifications notifications;

    PromoterCouncilSetting(
            Bodies bodies,
            CommunitySettings settings,
            PendingMatters pending,
            CouncilChangeNotifications notifications) {
        this.bodies = bodies;
        this.settings = settings;
        this.pending = pending;
        this.notifications = notifications;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String configured() {
        return bodies.communityCouncils().stream()
                .findFirst()
                .map(it -> it.id().toString())
                .orElse("");
    }

    @Override
    public List<SettingChoice> choices() {
        return bodies.communityCouncils().stream()
                .map(it -> new SettingChoice(it.id().toString(), it.name()))
                .toList();
    }

    @Override
    public List<SettingChoice> formerChoices() {
        return bodies.all().stream()
                .filter(Body::retired)
                .map(it -> new SettingChoice(it.id().toString(), it.name()))
                .toList();
    }

    @Override
    public String read(String typed) {
        if (!typed.equals(settings.value(this))
                && choices().stream().noneMatch(it -> it.value().equals(typed))) {
            throw new BadInput("problem.council-not-available");
        }
        return typed;
    }

    @Override
    public boolean needsReasons() {
        return true;
    }

    @Override
    public Permission changeable() {
        return Permission.granted()
                .unless(
                        bodies.communityCouncil().filter(pending::ofCommunity).isPresent(),
                        () -> new StateConflict("problem.council-has-matter"));
    }

    @Override
    public Optional<String> note() {
        Optional<UUID> council = bodies.communityCouncil();
        if (council.isEmpty()) {
            return Optional.of("community.note.no-council");
        }
        return bodies.canDecide(council.get()) ? Optional.empty() : Optional.of("community.note.council-incomplete");
    }

    @EventListener
    void on(SettingChanged changed) {
        if (changed.setting().equals(NAME)) {
            notifications.send(
                    null, Ids.find(changed.before()).orElse(null), UUID.fromString(changed.after()), changed.grounds());
        }
    }
}
