package org.hito.command;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;

/** Knows all commands, runs them, and says which of them the current user may run. */
@Component
public class Commands {

    /** Loaded on first use, because most commands depend on beans that depend on this one. */
    private final SingletonSupplier<Map<Class<?>, CommandDefinition<?, ?>>> definitions;

    private final InputChecks checks;
    private final TransactionTemplate transaction;
    private final EditLock lock;
    private final EntityTags tags;
    private final FormVersions versions;
    private final InitiativeLocks initiativeLocks;

    Commands(
            ObjectProvider<Command<?, ?>> commands,
            ObjectProvider<GeneratedCommand.Source> sources,
            ObjectProvider<SubjectLoader<?>> loaders,
            ObjectProvider<ApiView<?, ?>> views,
            InputChecks checks,
            TransactionTemplate transaction,
            EditLock lock,
            EntityTags tags,
            FormVersions versions,
            InitiativeLocks initiativeLocks) {
        this.definitions = SingletonSupplier.of(() -> {
            List<SubjectLoader<?>> allLoaders = loaders.stream().toList();
            List<ApiView<?, ?>> allViews = views.stream().toList();
            Map<Class<?>, CommandDefinition<?, ?>> all = new LinkedHashMap<>();
            commands.orderedStream()
                    .forEach(
                            it -> all.put(AopUtils.getTargetClass(it), CommandDefinition.of(it, allLoaders, allViews)));
            sources.stream()
                    .flatMap(it -> it.commands().stream())
                    .forEach(it -> all.put(it.result(), CommandDefinition.of(it, allLoaders, allViews)));
            return all;
        });
        this.checks = checks;
        this.transaction = transaction;
        this.lock = lock;
        this.tags = tags;
        this.versions = versions;
        this.initiativeLocks = initiativeLocks;
    }

    public Collection<CommandDefinition<?, ?>> all() {
        return definitions.obtain().values();
    }

    @SuppressWarnings("unchecked")
    public <S, R> CommandDefinition<S, R> definition(Class<? extends Command<S, R>> type) {
        return (CommandDefinition<S, R>)
                Objects.requireNonNull(definitions.obtain().get(type), type::getName);
    }

    /** The {@code may} entries of the commands that the current user may run on this record now. */
    @SuppressWarnings("unchecked")
    public <S> List<String> may(S subject) {
        return all().stream()
                .filter(it -> it.subjectType().isInstance(subject)
                        && !it.route().may().isEmpty())
                .filter(it -> permits((Command<S, ?>) it.command(), subject))
                .map(it -> it.route().may())
                .distinct()
                .toList();
    }

    /** Whether a page should offer this command. */
    @SuppressWarnings("unchecked")
    public <S> boolean permits(Class<? extends Command<S, ?>> type, S subject) {
        return permits(
                (Command<S, ?>)
                        Objects.requireNonNull(definitions.obtain().get(type)).command(),
                subject);
    }

    private static <S> boolean permits(Command<S, ?> command, S subject) {
        return command.permission(subject).isGranted()
                && command.precondition(subject).isGranted();
    }

    public <S, R> R run(Class<? extends ButtonCommand<S, R>> type, Target target) {
        CommandDefinition<S, R> definition = definition(type);
        return execute(definition, target, subject -> effect(definition, subject, None.NONE));
    }

    public <S, I, R> R run(Class<? extends InputCommand<S, I, R>> type, Target target, I input) {
        CommandDefinition<S, R> definition = definition(type);
        return execute(definition, target, subject -> {
            R result = effect(definition, subject, input);
            UnconfirmedWarnings.ask(definition, subject, target);
            return result;
        });
    }

    /** Locks the initiative and the subject, checks the permission and the version, and applies the effect, in one transaction. Every command runs here. */
    public <S, T> T execute(CommandDefinition<S, ?> definition, Target target, Function<S, T> effect) {
        boolean conditional = definition.command() instanceof Versioned && tags.isConditional();
        Optional<FormVersion> opened = definition.command() instanceof Edit ? FormVersion.sent() : Optional.empty();
        // A command with its own transaction repeats the check there, through EntityTags.replace.
        boolean guarded = definition.route().transactional() && (conditional || opened.isPresent());
        Supplier<T> steps = () -> {
            if (definition.route().transactional()) {
                lockInitiative(definition, target);
            }
            if (guarded) {
                lock.acquire(target);
            }
            S subject = definition.subjects().lock(target);
            definition.command().permission(subject).require();
            if (conditional) {
                tags.requireMatch(definition.state(subject));
            }
            opened.ifPresent(it -> versions.requireCurrent(definition, subject, it));
            T outcome = effect.apply(subject);
            if (guarded && conditional) {
                tags.sendOnCommit(definition.state(definition.subjects().find(target)));
            }
            return outcome;
        };
        return definition.route().transactional()
                ? Objects.requireNonNull(transaction.execute(status -> steps.get()))
                : steps.get();
    }

    private void lockInitiative(CommandDefinition<?, ?> definition, Target target) {
        Optional<UUID> id = Ids.find(target.text("id"));
        LocksInitiative declared = definition.initiativeLock();
        if (declared == null || id.isEmpty()) {
            return;
        }
        if (declared.value().isEmpty()) {
            initiativeLocks.lock(id.get());
        } else {
            initiativeLocks.lockOwner(declared.value(), id.get());
        }
    }

    /** The API response after success. The ETag of an unconditional write shares its reads with the body. */
    @SuppressWarnings("unchecked")
    public <S, R> ResponseEntity<Object> response(CommandDefinition<S, R> definition, R result, Target target) {
        if (definition.command() instanceof Versioned && !tags.isSent()) {
            RequestCache.during(() -> Optional.ofNullable(definition.state(
                            definition.subjectType().isInstance(result)
                                    ? (S) result
                                    : definition.subjects().find(target))))
                    .ifPresent(tags::send);
        }
        return definition.response(result, target);
    }

    /** The effect of a button command or an input command. */
    @SuppressWarnings("unchecked")
    <S, R> R effect(CommandDefinition<S, R> definition, S subject, Object input) {
        Command<S, R> command = definition.command();
        Permission precondition = command.precondition(subject);
        if (command instanceof ButtonCommand<S, R> button) {
            precondition.require();
            return button.execute(subject);
        }
        Object checked = checks.checked(definition.route().name(), input);
        InputCheck check = checks.start(definition.route().name(), checked, precondition);
        R result = ((InputCommand<S, Object, R>) command).execute(subject, checked, check);
        // Rolls the effect back if the command did not validate.
        check.validate();
        return result;
    }
}
