package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.workflow.engine.ModelFile.camunda;

import java.beans.Introspector;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.council.round.ballot.AdoptedConditions;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.testing.Declared;
import org.hito.workflow.task.command.FormCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that BPMN models, forms and code refer to each other consistently: nothing is missing and nothing is unused. */
@Timeout(20)
class ModelCodeTest {

    private static final Map<String, List<String>> ADDED_AT_RUN_TIME = Map.of(
            "VoteOnMilestoneForm", List.of(BallotSteps.KEY, AdoptedConditions.KEY),
            "ShowOfHandsForm", List.of(BallotSteps.KEY, AdoptedConditions.KEY, "sharedBy"),
            "Hand", List.of(BallotSteps.KEY, "grounds", "conditions"));

    private static final Path COMPILED = Path.of("target/classes");
    private static final List<? extends Class<?>> CLASSES = classes();
    private static final Pattern BEAN = Pattern.compile("\\$\\{(\\w+)\\.(of|test)\\(execution\\)}");

    @Test
    void everyServiceTaskHasADelegateAndNoDelegateIsUnused() throws IOException {
        Set<String> called = ModelFile.processes().stream()
                .flatMap(model -> model.nodes().stream())
                .map(task -> camunda(task, "delegateExpression"))
                .filter(expression -> !expression.isEmpty())
                .map(expression -> expression.substring(2, expression.length() - 1))
                .collect(Collectors.toCollection(TreeSet::new));
        called.addAll(released(Pattern.compile("\\$\\{(\\w+Delegate)}")));

        // The standard reminder is offered to chambers; no shipped model needs it.
        called.add("remindDelegate");
        assertThat(beans(type -> type.getSimpleName().endsWith("Delegate"))).isEqualTo(called);
    }

    @Test
    void everyBeanReferencedByAModelExistsAndNoModelBeanIsUnused() throws IOException {
        Set<String> asked = new TreeSet<>(released(BEAN));
        for (ModelFile model : ModelFile.processes()) {
            Matcher bean = BEAN.matcher(Files.readString(model.path()));
            while (bean.find()) {
                asked.add(bean.group(1));
            }
        }

        assertThat(beans(ModelBean.class::isAssignableFrom)).isEqualTo(asked);
    }

    /** Beans that released models name stay, because running processes and regional folders still call them. */
    private static List<String> released(Pattern bean) throws IOException {
        return bean.matcher(Files.readString(COMPILED.resolve("region/released.json")))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    @Test
    void usesEveryFormAtATaskOrAtTheStart() throws IOException {
        Set<String> used = ModelFile.processes().stream()
                .flatMap(model -> model.elements("userTask").stream()
                        .map(task -> model.module() + "/" + camunda(task, "formRef")))
                .filter(form -> !form.contains("$"))
                .collect(Collectors.toCollection(TreeSet::new));
        // This command draws its form by itself.
        used.add("council/show-of-hands");
        Map<String, String> byId =
                forms().map(ModelCodeTest::name).collect(Collectors.toMap(it -> it.split("/")[1], it -> it));
        formsOfRegisters().forEach(it -> used.add(byId.getOrDefault(it, it)));
        Declared.implementationsOf(FormCommand.class)
                .flatMap(it -> Stream.ofNullable(it.getAnnotation(CommandRoute.class)))
                .forEach(it -> used.add(byId.getOrDefault(it.name(), it.name())));

        assertThat(new TreeSet<>(forms().map(ModelCodeTest::name).toList())).isEqualTo(used);
    }

    /** A register names its form in a call, not in an annotation. */
    private static List<String> formsOfRegisters() throws IOException {
        Pattern call = Pattern.compile("\\.form\\(\"([a-z-]+)\"");
        List<String> forms = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                String source = Files.readString(file);
                if (source.contains("Registers registers")) {
                    call.matcher(source).results().forEach(it -> forms.add(it.group(1)));
                }
            }
        }
        return forms;
    }

    static Stream<Path> forms() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("forms"))) {
            return files.filter(file -> file.toString().endsWith(".form")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("forms")
    void formIdMatchesItsFileNameAndItsRecordMatchesItsFields(Path form) throws IOException {
        JsonNode schema = JsonMapper.shared().readTree(form.toFile());

        assertThat(name(form)).endsWith("/" + schema.path("id").asString());
        for (Class<?> type : recordOf(form)) {
            holdsTheFieldsOf(schema.path("components"), type);
        }
    }

    /** Asserts that each key is a component of the record. The rows of a list are nested records. */
    private static void holdsTheFieldsOf(JsonNode components, Class<?> type) {
        Map<String, JsonNode> fields = fields(components);
        Map<String, RecordComponent> parts = Arrays.stream(type.getRecordComponents())
                .collect(Collectors.toMap(RecordComponent::getName, part -> part));
        for (String key : ADDED_AT_RUN_TIME.getOrDefault(type.getSimpleName(), List.of())) {
            assertThat(parts.remove(key))
                    .as("the field %s, which is added at run time", key)
                    .isNotNull();
        }
        assertThat(parts.keySet()).as(type.getName()).isEqualTo(fields.keySet());
        parts.forEach((name, part) -> {
            Class<?> row = rowOf(part.getGenericType());
            if (row.isRecord()) {
                holdsTheFieldsOf(fields.get(name).path("components"), row);
            }
        });
    }

    private static Class<?> rowOf(Type type) {
        return type instanceof ParameterizedType list
                ? rowOf(list.getActualTypeArguments()[0])
                : type instanceof Class<?> plain ? plain : Object.class;
    }

    /** Returns the fields, lists and groups with a path, by key. Other groups only affect the layout. */
    private static Map<String, JsonNode> fields(JsonNode components) {
        Map<String, JsonNode> fields = new TreeMap<>();
        for (JsonNode component : components) {
            if (component.has("key")) {
                fields.put(component.path("key").asString(), component);
            } else if (component.has("path")) {
                fields.put(component.path("path").asString(), component);
            } else {
                fields.putAll(fields(component.path("components")));
            }
        }
        return fields;
    }

    private static List<? extends Class<?>> recordOf(Path form) {
        String record = Arrays.stream(name(form).split("[/-]"))
                        .skip(1)
                        .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                        .collect(Collectors.joining())
                + "Form";
        return CLASSES.stream()
                .filter(type -> type.isRecord() && type.getSimpleName().equals(record))
                .toList();
    }

    private static Set<String> beans(Predicate<Class<?>> which) {
        return CLASSES.stream()
                .filter(type -> type.isAnnotationPresent(Component.class))
                .filter(type -> type.getPackageName().endsWith(".process"))
                .filter(which)
                .map(ModelCodeTest::beanName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String beanName(Class<?> type) {
        String name = type.getAnnotation(Component.class).value();
        return name.isEmpty() ? Introspector.decapitalize(type.getSimpleName()) : name;
    }

    /** Returns the classes of each module's {@code process} package, loaded but not initialised. */
    private static List<? extends Class<?>> classes() {
        try (Stream<Path> files = Files.walk(COMPILED.resolve("org/hito"))) {
            return files.filter(file -> file.getParent().endsWith("process")
                            && file.toString().endsWith(".class"))
                    .map(file -> COMPILED.relativize(file)
                            .toString()
                            .replaceFirst("\\.class$", "")
                            .replace(File.separatorChar, '.'))
                    .filter(name -> !name.endsWith("package-info"))
                    .map(ModelCodeTest::load)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ModelCodeTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(name, e);
        }
    }

    private static String name(Path form) {
        return Path.of("forms").relativize(form).toString().replace('\\', '/').replaceFirst("\\.form$", "");
    }
}
