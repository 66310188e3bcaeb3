package io.aion.contract;

import io.aion.contract.SourceComments.Comment;
import io.aion.spring.AionService;
import io.aion.spring.QueryParameterNames;
import io.aion.spring.ResponseType;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.SpecVersion;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import java.util.List;
import org.springdoc.core.customizers.GlobalOperationComponentsCustomizer;
import org.springdoc.core.utils.SpringDocAnnotationsUtils;
import org.springframework.core.MethodParameter;
import org.springframework.web.method.HandlerMethod;

/**
 * Adds the details of an operation that springdoc cannot detect: its service, its Javadoc, and the parameters and
 * responses that the method handles itself.
 */
record Operations(SourceComments comments) implements GlobalOperationComponentsCustomizer {

    @Override
    public Operation customize(Operation operation, Components components, HandlerMethod method) {
        if (method.getMethodAnnotation(ResponseType.class) instanceof ResponseType answers) {
            MediaType body = new MediaType()
                    .schema(SpringDocAnnotationsUtils.extractSchema(
                            components, answers.value(), null, null, SpecVersion.V31));
            operation.getResponses().get("200").content(new Content().addMediaType(answers.mediaType(), body));
        }
        return customize(operation, method);
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod method) {
        for (MethodParameter parameter : method.getMethodParameters()) {
            if (parameter.getParameterAnnotation(QueryParameterNames.class) instanceof QueryParameterNames names) {
                operation.getParameters().removeIf(whole -> whole.getIn().equals("query"));
                for (String name : names.value()) {
                    operation.addParametersItem(new QueryParameter().name(name).schema(new StringSchema()));
                }
            }
        }
        Comment comment = comments.of(method.getMethod());
        if (operation.getParameters() != null) {
            operation.getParameters().forEach(parameter -> parameter.description(comment.of(parameter.getName())));
        }
        String subject = method.getBeanType().getSimpleName().replace("Controller", "");
        return operation
                .operationId(subject + "_" + method.getMethod().getName())
                .tags(serviceOf(method.getBeanType()))
                .description(comment.description());
    }

    private static List<String> serviceOf(Class<?> controller) {
        String prefix = "io.aion." + controller.getPackageName().split("\\.")[2] + ".";
        return AionService.all().stream()
                .filter(service -> service.configurationClass().startsWith(prefix))
                .map(AionService::name)
                .toList();
    }
}
