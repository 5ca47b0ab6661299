package org.hito.admin.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hito.admin.backup.Backups;
import org.hito.audit.MessageHold;
import org.hito.audit.copy.CheckpointCopies;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.provider.RoleRuleProblems;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.startup.UnknownSettings;
import org.hito.workflow.engine.RegionProblems;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Collects the setup warnings for the log, the administrator's start page and the page that explains them. */
@Component
public class SetupWarnings implements PendingActions {

    private static final Logger LOG = LoggerFactory.getLogger(SetupWarnings.class);

    private final UnknownSettings unknown;
    private final BackupSetupCheck backupSetupCheck;
    private final CheckpointCopies copies;
    private final RoleRuleProblems rules;
    private final People people;
    private final MessageFormatter messageFormatter;
    private final MessageSource messages;
    private final RegionProblems regionProblems;
    private final MessageHold hold;
    private final Backups backups;
    private final PublicUrl publicUrl;
    private final ProxySetupCheck proxyCheck;

    SetupWarnings(
            UnknownSettings unknown,
            BackupSetupCheck backupSetupCheck,
            CheckpointCopies copies,
            RoleRuleProblems rules,
            People people,
            MessageFormatter messageFormatter,
            MessageSource messages,
            RegionProblems regionProblems,
            MessageHold hold,
            Backups backups,
            PublicUrl publicUrl,
            ProxySetupCheck proxyCheck) {
        this.unknown = unknown;
        this.backupSetupCheck = backupSetupCheck;
        this.copies = copies;
        this.rules = rules;
        this.people = people;
        this.messageFormatter = messageFormatter;
        this.messages = messages;
        this.regionProblems = regionProblems;
        this.hold = hold;
        this.backups = backups;
        this.publicUrl = publicUrl;
        this.proxyCheck = proxyCheck;
    }

    /**
     * @param kind a stable identifier for monitoring, such as {@code unknown-setting} or {@code messages-held}
     * @param problem what is wrong, in the reader's language
     * @param fix how to correct it, in the reader's language
     */
    public record SetupWarning(String kind, String problem, String fix) {}

    /** For administrators and auditors. */
    public List<SetupWarning> all() {
        people.oversight().require();
        return current().stream()
                .map(it -> new SetupWarning(
                        it.kind(),
                        messageFormatter.format(it.key(), it.args()),
                        messageFormatter.format(it.key() + ".fix", it.args())))
                .toList();
    }

    @Override
    public List<PendingAction> mine() {
        if (!people.current().has(Role.ADMINISTRATOR)) {
            return List.of();
        }
        return current().stream()
                .map(it -> new PendingAction(it.key(), it.args(), "/setup-warnings"))
                .toList();
    }

    /** The other warnings are logged where they are found. */
    @EventListener(ApplicationStartedEvent.class)
    void logDataSafety() {
        for (Warning warning : backupSetupCheck.warnings()) {
            LOG.warn(
                    "{}. {}",
                    messages.getMessage(warning.key(), null, Locale.ENGLISH),
                    messages.getMessage(warning.key() + ".fix", null, Locale.ENGLISH));
        }
    }

    private List<Warning> current() {
        List<Warning> all = new ArrayList<>();
        if (hold.isActive()) {
            all.add(new Warning("messages-held"));
        }
        if (publicUrl.mailWaits()) {
            all.add(new Warning("no-public-url"));
        }
        backups.damaged().forEach(it -> all.add(new Warning("damaged-backup", Map.of("file", it.toString()))));
        unknown.all()
                .forEach(it ->
                        all.add(new Warning("unknown-setting", Map.of("setting", it.name(), "nearest", it.nearest()))));
        proxyCheck.warning().ifPresent(all::add);
        all.addAll(backupSetupCheck.warnings());
        for (CheckpointCopies.Failure it : copies.failures()) {
            all.add(new Warning("checkpoint-copy-failed", Map.of("target", it.target(), "reason", it.reason())));
        }
        rules.withoutSingleTenant().forEach(it -> all.add(new Warning("no-single-tenant", Map.of("provider", it))));
        rules.groupOverages()
                .forEach(it -> all.add(new Warning(
                        "group-overage", Map.of("provider", it.provider(), "people", String.join(", ", it.people())))));
        regionProblems
                .problems()
                .forEach(
                        it -> all.add(new Warning("regional-model", Map.of("file", it.file(), "detail", it.detail()))));
        return all;
    }
}
