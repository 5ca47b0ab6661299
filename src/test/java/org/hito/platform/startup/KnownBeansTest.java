package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.core.Ordered;
import org.springframework.web.filter.OncePerRequestFilter;

class KnownBeansTest {

    @Test
    void findsWhatSpringFinds() {
        DefaultListableBeanFactory ours = scanned(new KnownBeans());
        DefaultListableBeanFactory springs = scanned(new DefaultListableBeanFactory());

        for (Class<?> type : List.of(
                Object.class,
                BeanFactoryPostProcessor.class,
                OncePerRequestFilter.class,
                jakarta.servlet.Filter.class,
                Ordered.class,
                DefinitionsComplete.class)) {
            assertThat(ours.getBeanNamesForType(type, true, false))
                    .as(type.getName())
                    .isNotEmpty()
                    .containsExactly(springs.getBeanNamesForType(type, true, false));
        }
    }

    @Test
    void whatTakesThePlaceOfAPartIsFoundByItsOwnType() {
        DefaultListableBeanFactory ours = scanned(new KnownBeans());

        ours.registerBeanDefinition("definitionsComplete", new RootBeanDefinition(StringBuilder.class));

        assertThat(ours.getBeanNamesForType(StringBuilder.class, true, false)).containsExactly("definitionsComplete");
    }

    private static DefaultListableBeanFactory scanned(DefaultListableBeanFactory factory) {
        new ClassPathBeanDefinitionScanner(factory).scan("org.hito.platform.startup", "org.hito.platform.web");
        return factory;
    }
}
