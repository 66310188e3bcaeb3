package io.aion.contract;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Reads the Javadoc of AION's classes from their sources, so that descriptions are neither duplicated nor shipped in a
 * jar.
 */
final class SourceComments {

    private final Map<Class<?>, Map<String, String>> byFile = new HashMap<>();

    /** Converts a Javadoc comment to Markdown. Missing parts are empty. */
    record Comment(String javadoc) {

        String description() {
            return markdown(javadoc.split("(?<!\\{)@(param|throws|return)", 2)[0]);
        }

        String of(String parameter) {
            Matcher tag = Pattern.compile("(?s)@param " + Pattern.quote(parameter) + "\\s(.*)")
                    .matcher(javadoc);
            return tag.find() ? new Comment(tag.group(1)).description() : "";
        }

        private static String markdown(String text) {
            return text.replace("<p>", "")
                    .replaceAll("\\s+", " ")
                    .replaceAll("\\{@\\w+ #?((?:[^{}]|\\{[^{}]*})*)}", "`$1`")
                    .strip();
        }
    }

    Comment of(Class<?> type) {
        return find(type, type.getSimpleName());
    }

    Comment of(Method method) {
        return find(method.getDeclaringClass(), method.getName() + "/" + method.getParameterCount());
    }

    private Comment find(Class<?> type, String name) {
        return new Comment(
                byFile.computeIfAbsent(type.getNestHost(), SourceComments::read).getOrDefault(name, ""));
    }

    private static Map<String, String> read(Class<?> type) {
        Path built = Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
        Path source = built.getParent()
                .resolveSibling("src/main/java/" + type.getName().replace('.', '/') + ".java");
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        Map<String, String> comments = new HashMap<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task =
                    (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
            new TreePathScanner<Void, Trees>() {
                @Override
                public Void visitClass(ClassTree tree, Trees trees) {
                    comments.computeIfAbsent(
                            tree.getSimpleName().toString(), _ -> trees.getDocComment(getCurrentPath()));
                    return super.visitClass(tree, trees);
                }

                @Override
                public Void visitMethod(MethodTree tree, Trees trees) {
                    comments.computeIfAbsent(
                            tree.getName() + "/" + tree.getParameters().size(),
                            _ -> trees.getDocComment(getCurrentPath()));
                    return null;
                }
            }.scan(task.parse(), Trees.instance(task));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return comments;
    }
}
