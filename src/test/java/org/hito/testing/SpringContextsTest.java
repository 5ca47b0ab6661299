package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.notification.MailTest;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Checks that every Spring test uses a shared context or is annotated with {@link OwnContext}. Spring starts one
 * application for each distinct configuration, so a property, an import or a mock bean could otherwise slow the build
 * unnoticed.
 */
class SpringContextsTest {

    @HitoTest
    static class Plain {}

    @DemoTest
    static class Demo {}

    @MailTest
    static class Mail {}

    @Test
    void aTestSharesAContextOrAnnouncesItsOwn() {
        List<MergedContextConfiguration> shared = Stream.of(Plain.class, Demo.class, Mail.class)
                .map(SpringContextsTest::configuration)
                .toList();
        Map<Boolean, List<Class<?>>> sharing =
                springTests().collect(Collectors.partitioningBy(it -> shared.contains(configuration(it))));

        assertThat(sharing.get(false))
                .as("Use @HitoTest, @DemoTest or @MailTest unchanged, or give the reason in @OwnContext")
                .isNotEmpty()
                .allMatch(SpringContextsTest::announcesOwnContext);
        assertThat(sharing.get(true))
                .as("@OwnContext would close a shared context")
                .hasSizeGreaterThan(100)
                .noneMatch(SpringContextsTest::announcesOwnContext);
    }

    private static boolean announcesOwnContext(Class<?> test) {
        return AnnotatedElementUtils.hasAnnotation(test, OwnContext.class);
    }

    private static MergedContextConfiguration configuration(Class<?> test) {
        return BootstrapUtils.resolveTestContextBootstrapper(test).buildMergedContextConfiguration();
    }

    private static Stream<Class<?>> springTests() {
        return Declared.matching((type, factory) ->
                        type.getClassMetadata().getClassName().matches(".*(Test|IT)"))
                .filter(it -> AnnotatedElementUtils.hasAnnotation(it, BootstrapWith.class));
    }
}
