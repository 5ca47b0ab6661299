package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Scans the test sources for AssertJ's assertions on all elements, such as {@code allMatch} and {@code noneMatch}, which pass on
 * an empty list. The same assertion chain must first check that the list is not empty, unless the list is a literal. If an
 * empty list is a correct result, say so with {@code filteredOn(...).isEmpty()}.
 */
class AssertionRulesTest {

    private static final Pattern ON_ALL_ELEMENTS =
            Pattern.compile("allMatch|allSatisfy|noneMatch|noneSatisfy|isSorted|isSortedAccordingTo");
    private static final Pattern MAY_DROP_ELEMENTS = Pattern.compile("filteredOn.*|flatExtracting|flatMap");
    private static final Pattern PROVES_AN_ELEMENT = Pattern.compile(
            "isNotEmpty|hasSize|hasSizeGreater.*|hasSizeBetween|contains(Exactly.*|Only|Keys?|Entry)?|anyMatch|anySatisfy");
    private static final Pattern LITERAL_FACTORY = Pattern.compile("(List|Set|Stream)\\.of");

    @Test
    void noAssertionPassesBecauseItsListIsEmpty() throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String code = Files.readString(file);
                if (ON_ALL_ELEMENTS.matcher(code).find()) {
                    sources.add(source(file.getFileName().toString(), code));
                }
            }
        }

        assertThat(sources).isNotEmpty();
        assertThat(unguarded(sources))
                .as("check first that these lists have elements")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "assertThat(rows).allMatch(valid), 1",
        "assertThat(rows).isSorted(), 1",
        "assertThat(rows).noneMatch(broken), 1",
        "assertThat(rows).noneSatisfy(broken), 1",
        "assertThat(rows).anyMatch(valid).noneMatch(broken), 0",
        "assertThat(List.of(row)).noneMatch(broken), 0",
        "assertThat(List.of()).noneMatch(broken), 1",
        "assertThat(List.of(row)).filteredOn(open).allMatch(valid), 1",
        "assertThat(rows).hasSizeLessThan(2).allSatisfy(valid), 1",
        "assertThat(rows).isNotEmpty().filteredOn(open).allMatch(valid), 1",
        "assertThat(rows).isNotEmpty().extracting(name).allMatch(valid), 0",
        "rows.stream().allMatch(valid), 0"
    })
    void theRuleFindsAnUnguardedAssertion(String statement, int expected) throws IOException {
        JavaFileObject sample = source("Sample.java", "class Sample { void test() { " + statement + "; } }");

        assertThat(unguarded(List.of(sample))).hasSize(expected);
    }

    private static List<String> unguarded(List<JavaFileObject> sources) throws IOException {
        JavacTask parser = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, null, List.of("-proc:none"), null, sources);
        List<String> found = new ArrayList<>();
        for (CompilationUnitTree file : parser.parse()) {
            file.accept(
                    new TreeScanner<Void, Void>() {
                        @Override
                        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
                            if (isUnguarded(call)) {
                                found.add(file.getSourceFile().getName() + ": " + call);
                            }
                            return super.visitMethodInvocation(call, unused);
                        }
                    },
                    null);
        }
        return found;
    }

    private static boolean isUnguarded(MethodInvocationTree call) {
        List<String> chain = methodsLastFirst(call);
        if (!ON_ALL_ELEMENTS.matcher(chain.get(0)).matches()
                || chain.stream().noneMatch(method -> method.startsWith("assertThat"))) {
            return false;
        }
        if (startsWithLiteral(call) && chain.stream().noneMatch(MAY_DROP_ELEMENTS.asMatchPredicate())) {
            return false;
        }
        return chain.stream()
                .takeWhile(MAY_DROP_ELEMENTS.asMatchPredicate().negate())
                .noneMatch(PROVES_AN_ELEMENT.asMatchPredicate());
    }

    /** Whether the subject of the chain is written out with its elements, as in {@code List.of(a, b)}. */
    private static boolean startsWithLiteral(MethodInvocationTree call) {
        if (call.getMethodSelect() instanceof MemberSelectTree member
                && member.getExpression() instanceof MethodInvocationTree earlier) {
            return startsWithLiteral(earlier);
        }
        return call.getArguments().size() == 1
                && call.getArguments().get(0) instanceof MethodInvocationTree subject
                && LITERAL_FACTORY.matcher(subject.getMethodSelect().toString()).matches()
                && !subject.getArguments().isEmpty();
    }

    private static List<String> methodsLastFirst(ExpressionTree expression) {
        List<String> methods = new ArrayList<>();
        while (expression instanceof MethodInvocationTree call) {
            expression = call.getMethodSelect();
            if (expression instanceof MemberSelectTree member) {
                methods.add(member.getIdentifier().toString());
                expression = member.getExpression();
            } else {
                methods.add(expression.toString());
            }
        }
        return methods;
    }

    private static JavaFileObject source(String name, String code) {
        return new SimpleJavaFileObject(URI.create("string:///" + name), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return code;
            }
        };
    }
}
