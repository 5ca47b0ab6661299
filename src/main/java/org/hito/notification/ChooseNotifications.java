package org.hito.notification;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.command.Versioned;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Sets how often the current user receives each kind of mail, and in which language. */
@CommandRoute(
        name = "choose-notifications",
        summary = "Choose which mails you receive, and their language",
        page = "/me/notifications",
        api = "PUT /api/me/notifications",
        operation = "choice_choose",
        notice = "notification.choices.saved",
        back = "/me/notifications")
public class ChooseNotifications
        implements InputCommand<None, ChooseNotifications.PreferencesRequest, None>,
                ApiView<None, NotificationPreferences.NotificationChoices>,
                Versioned<None>,
                InlineEdit<None> {

    /**
     * @param language es or en; null leaves it unchanged
     * @param notificationKinds AT_ONCE, DAILY or NEVER by kind; other kinds are unchanged
     */
    @Schema(name = "Wanted")
    public record PreferencesRequest(
            @Nullable String language, @Nullable Map<String, String> kinds) {}

    private final NotificationPreferences notificationPreferences;
    private final NotificationKinds notificationKinds;

    ChooseNotifications(NotificationPreferences notificationPreferences, NotificationKinds notificationKinds) {
        this.notificationPreferences = notificationPreferences;
        this.notificationKinds = notificationKinds;
    }

    @Override
    public Permission permission(None none) {
        return Permission.granted();
    }

    @Override
    public Object state(None none) {
        NotificationPreferences.NotificationChoices mine = notificationPreferences.mine();
        return List.of(mine.language(), mine.kinds());
    }

    @Override
    public List<EditField> fields(None none, Target posted) {
        return fields(notificationPreferences.mine());
    }

    public List<EditField> fields(NotificationPreferences.NotificationChoices mine) {
        List<EditField> fields = new ArrayList<>();
        mine.kinds()
                .forEach(it -> fields.add(
                        EditField.choice(it.kind(), "NoticeKind." + it.kind(), it.frequency(), "Frequency")));
        fields.add(EditField.choice("language", "notification.choices.language", mine.language(), "platform.language"));
        return fields;
    }

    /** The page has one field for each kind, and always sends the language. */
    @Override
    public PreferencesRequest fromPage(Target target) {
        Map<String, String> chosen = new LinkedHashMap<>();
        for (String kind : notificationKinds.names()) {
            String frequency = target.parameter(kind);
            if (frequency != null) {
                chosen.put(kind, frequency);
            }
        }
        return new PreferencesRequest(Objects.requireNonNullElse(target.parameter("language"), ""), chosen);
    }

    @Override
    public None execute(None none, PreferencesRequest input, InputCheck check) {
        Map<String, Frequency> chosen = new LinkedHashMap<>();
        Objects.requireNonNullElse(input.kinds, Map.<String, String>of())
                .forEach((kind, frequency) -> chosen.put(kind, frequency(frequency)));
        notificationPreferences.choose(input.language, chosen);
        return None.NONE;
    }

    @Override
    public NotificationPreferences.NotificationChoices view(None none) {
        return notificationPreferences.mine();
    }

    private static Frequency frequency(@Nullable String text) {
        return Arrays.stream(Frequency.values())
                .filter(it -> it.name().equals(text))
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.notification-frequency"));
    }
}
